/** Returns the time of day, with the date if it was not today, and the year if it was another. */
export function savedAt(ms: number, language: string): string {
  const [at, now] = [new Date(ms), new Date()];
  return at.toLocaleString(language, {
    hour: 'numeric',
    minute: '2-digit',
    ...(at.toDateString() !== now.toDateString() && { month: 'short', day: 'numeric' }),
    ...(at.getFullYear() !== now.getFullYear() && { year: 'numeric' }),
  });
}
