import type { ExplainedGroup, JudgedRow } from '../../../../protocol/networkAnswers.ts';
import type { PathRule, RequestPath } from '../../../../protocol/requestPath.ts';

export type Line = ExplainedGroup['lines'][number];

/** The explanations of the lines that find a Service, pick a Pod, or change or stop the packet. */
const ACTING = [
  /^(service|balance|refuse|real|scheduler|ext|map)\./,
  /^(endpoint\.dnat|post\.masquerade|portal\.(pods|outside|node))/,
  /^nft\.(balance|pick|sticky|masquerade|reject|vmap\.service)/,
  /^element\.(service|no-endpoint)/,
];

/** Returns whether a line takes part in leading a packet to its Pod. */
export function acts({ says }: Line): boolean {
  return ACTING.some((kind) => kind.test(says.id));
}

/** Returns the line of a rule in the picture. A virtual server's is the one with its scheduler. */
export function lineOf(
  groups: readonly ExplainedGroup[],
  { place, text }: PathRule,
): Line | undefined {
  const lines = groups.filter((g) => place.endsWith(` ${g.name}`)).flatMap((g) => g.lines);
  return lines.find((l) => l.text === text) ?? (place.startsWith('ipvsadm') ? lines[0] : undefined);
}

/** Returns a request's connection if it is among a node's newest. */
export function judgedOf(
  judged: readonly JudgedRow[],
  request: RequestPath | undefined,
): JudgedRow | undefined {
  const sent = request?.first.sent;
  return judged.find((j) => j.asked === `${sent?.from} > ${sent?.to}`);
}
