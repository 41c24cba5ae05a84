import { restoreHues, savedHues, workloadNamed } from '../../../base/stores/workloads.ts';

/** Returns the chips that there would be with more workloads (`default/web`), whose hues stay free and unsaved. */
export function foreseenChips(keys: readonly string[]): typeof workloadNamed {
  const saved = savedHues();
  const foreseen = new Map(
    keys.map((key) => {
      const [namespace = '', name = ''] = key.split('/');
      return [key, workloadNamed(namespace, name)];
    }),
  );
  restoreHues(saved);
  return (namespace, name) =>
    foreseen.get(`${namespace}/${name}`) ?? workloadNamed(namespace, name);
}
