import { late } from './late.tsx';

const Explanation = late(async () => (await import('./Explanation.tsx')).Explanation);

/** A message of Kubernetes, verbatim, and below it its explanation, which loads with its first use. */
export function Explained({ message, refusal = false }: { message: string; refusal?: boolean }) {
  return (
    <>
      <span className="mono verbatim-message" title={message}>
        {message}
      </span>{' '}
      <Explanation message={message} refusal={refusal} />
    </>
  );
}
