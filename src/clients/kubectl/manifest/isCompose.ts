/** This runs after every keystroke. */
const READ_MAX = 100_000;

/** `services` as a key of the top level, in YAML or JSON, with a map below it. */
const SERVICES =
  /^["']?services["']? *:(?![ \t]*(?:\[|\r?\n *- ))|(?<![^])\s*\{(?:[^{}]*,)?\s*"?services"?\s*:\s*\{/m;

/** What the terminal and the command line advise for a Compose file. */
export const TO_CONVERT =
  'open the file in the editor and press Convert, or run "kubarium convert FILE"';

/** Returns whether a text is a Compose file and no manifest. */
export function isCompose(text: string): boolean {
  const head = text.slice(0, READ_MAX).replace(/^\uFEFF/, '');
  return head.includes('services') && SERVICES.test(head) && !/^(?:apiVersion|kind):/m.test(head);
}
