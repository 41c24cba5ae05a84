/** Loads `ExperimentView` with its texts. */
export const loadExperimentView = async () => (await import('./ExperimentView.tsx')).ExperimentView;
