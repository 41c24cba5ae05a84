import { withoutPatch } from '../../../help/errors/withoutPatch.ts';
import { late } from './late.tsx';

const Explanation = late(async () => (await import('./Explanation.tsx')).Explanation);

/** A message of Kubernetes in its own words. */
export function Verbatim({ message }: { message: string }) {
  return (
    <span className="mono verbatim-message" title={message}>
      {withoutPatch(message)}
    </span>
  );
}

/** A message of Kubernetes, verbatim, and below it its explanation, which loads with its first use. */
export function Explained({ message, refusal = false }: { message: string; refusal?: boolean }) {
  return (
    <>
      <Verbatim message={message} /> <Explanation message={message} refusal={refusal} />
    </>
  );
}
