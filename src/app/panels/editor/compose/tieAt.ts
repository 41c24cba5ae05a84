import type { ConvertedService, Lines } from '../../../../clients/compose/Conversion.ts';

const contains = ({ line, endLine }: Lines, n: number): boolean => line <= n && n <= endLine;

/** Returns the index of the tie that a line of the Compose file has in a service, or -1. */
export function tieAt(service: ConvertedService, n: number): number {
  const tie = service.ties.findIndex(({ from }) => from.some((lines) => contains(lines, n)));
  return tie < 0 && contains(service, n) ? 0 : tie;
}
