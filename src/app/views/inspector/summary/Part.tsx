import type { ReactNode } from 'react';

/** A titled part of a summary. */
export function Part({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section className="summary-part" aria-label={title}>
      <h3>{title}</h3>
      {children}
    </section>
  );
}

/** Labels, keys or other verbatim words. */
export function Chips({ words }: { words: readonly string[] }) {
  return (
    <ul className="chips flex-wrap">
      {words.map((word) => (
        <li key={word} className="mono">
          {word}
        </li>
      ))}
    </ul>
  );
}
