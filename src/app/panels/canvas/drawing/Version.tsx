import { isOld } from '../../../../engine/api/oldNumbers.ts';

/** Renders a version before and during an upgrade. The new one is filled. */
export function Version({ of, newest }: { of: string | undefined; newest: string }) {
  if (!of || newest === '') return null;
  return <span className={of === newest && !isOld(of) ? 'release newest' : 'release'}>{of}</span>;
}
