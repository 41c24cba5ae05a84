import './problemNumber.css';

/** Renders a problem's number in an octagon. It is decorative: adjacent text has the meaning. */
export function ProblemNumber({ n, tone }: { readonly n: number; readonly tone: 'red' | 'amber' }) {
  return <span className={`problem-number ${tone}`} data-n={n} aria-hidden />;
}
