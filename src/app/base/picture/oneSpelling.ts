import type { WrittenFields } from './PictureEntry.ts';

/**
 * Returns a picture's fields in the spelling that all other code reads: a subview has `view`, `show`
 * and `subject`. Released files also have `inside`, the `namespace` of Connectivity, and no `view`.
 */
export function oneSpelling<Fields extends WrittenFields>(written: Fields): Fields {
  const { scene, view = 'cluster', inside, stop, namespace } = written;
  if (scene) return written;
  const show = inside ? 'pod' : written.show;
  if (!show || show === 'workers')
    return { ...written, view: view === 'cluster' && stop ? 'application' : view };
  const subject = (show === 'matrix' ? namespace : inside) ?? written.subject;
  return { ...written, view: 'application', show, subject };
}
