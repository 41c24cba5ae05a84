export const load = async () => (await import('./ControlPlaneLab.tsx')).ControlPlaneLab;
