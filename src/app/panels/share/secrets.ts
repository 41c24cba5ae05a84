import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';

/** Returns whether a text has a manifest of a Secret, or a command that creates one. */
export function hasSecret(text: string): boolean {
  return /(?:^|[{,])[ \t-]*["']?kind["']?: *["']?Secret\b|\bcreate secret |^secretGenerator:/m.test(
    text,
  );
}

/** Returns whether one of the recorded commands writes a Secret, whose values anyone with the run can read. */
export function writesSecret(commands: readonly { readonly command: ClusterCommand }[]): boolean {
  return commands.some(
    ({ command }) =>
      command.do === 'request' &&
      /^(?:POST|PUT|PATCH)$/.test(command.method) &&
      /^\/api\/v1\/namespaces\/[^/]+\/secrets(?:\/|$)/.test(command.path),
  );
}
