export const load = async () => (await import('./Lessons.tsx')).Lessons;
