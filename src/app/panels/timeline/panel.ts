export const load = async () => (await import('./Timeline.tsx')).Timeline;
