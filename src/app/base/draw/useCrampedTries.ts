import { useState } from 'react';

/**
 * Counts how often a picture has been cramped since its inputs changed. Returns that number, and
 * below `most` a function for `OnCramped`.
 */
export function useCrampedTries(
  inputs: readonly unknown[],
  most: number,
): readonly [tries: number, retry: (() => void) | undefined] {
  const [counted, count] = useState({ inputs, tries: 0 });
  const tries = inputs.every((input, i) => input === counted.inputs[i]) ? counted.tries : 0;
  return [tries, tries < most ? () => count({ inputs, tries: tries + 1 }) : undefined];
}
