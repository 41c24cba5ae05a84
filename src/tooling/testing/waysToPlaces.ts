/** The controls that lead to each place, by their `data-id`. */
export const WAYS = {
  cluster: ['tab/cluster'],
  controlplane: ['tab/cluster', 'button/look-inside'],
  access: ['tab/application', 'tab/application-access'],
  traffic: ['tab/traffic-view'],
  rules: ['tab/traffic-view', 'tab/rules'],
  terminal: ['tab/terminal'],
  timeline: ['tab/history', 'history/timeline'],
  sequence: ['tab/history', 'history/sequence'],
  lessons: ['button/lessons-page'],
  newCluster: ['button/cluster', 'button/new-cluster'],
  profile: ['button/cluster', 'button/profile'],
  keys: ['button/help', 'help/keys'],
  share: ['button/share', 'share/link'],
  present: ['button/present', 'present/screen'],
  files: ['button/files'],
  templates: ['button/templates'],
  pace: ['button/pace'],
} as const;

/** A panel, by its name in `panel=`, a view, a dialog or a menu. */
export type Place = keyof typeof WAYS;
