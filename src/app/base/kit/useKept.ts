import { useState } from 'react';

/** Returns the value or, while it is undefined, the last one that was not. */
export function useKept<T>(value: T | undefined): T | undefined {
  const [kept, keep] = useState(value);
  if (value !== undefined && value !== kept) keep(value);
  return value ?? kept;
}
