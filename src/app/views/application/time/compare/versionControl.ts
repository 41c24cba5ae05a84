import { equalJson } from '../../../../../engine/go/json/jsonValue.ts';
import { valueAt } from '../../../../../clients/kubectl/apply/editManifest.ts';
import {
  documentsIn,
  findFields,
  withoutField,
  withValue,
} from '../../../../../course/lessons/experiment/writtenField.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import type { FieldPath } from '../../../../../protocol/problems.ts';
import { changeText, isQuotable } from './changeText.ts';
import { manifestText } from './clusterObjects.ts';
import type { Edit } from './Edit.ts';

/** The heading of Before. */
export const AS_APPLIED = { en: 'as applied', ko: '적용된 버전' };
const AS_EDITED = { en: 'as edited', ko: '수정한 버전' };
const NOT_SET = { en: 'not set', ko: '없음' };

const ID = 'fileVersion';
/** A longer path, or longer values, are easier to read as two files. */
const LENGTH_MAX = { path: 200, values: 2000 };

function writtenPath(path: FieldPath): string {
  const steps = path.map((step) =>
    /^[a-z][\w-]*$/i.test(`${step}`) ? `.${step}` : `[${JSON.stringify(step)}]`,
  );
  return steps.join('').replace(/^\./, '');
}

function fieldValue(name: string, to: unknown, label: object): object {
  if (to === undefined) return { name, label: NOT_SET, absent: true };
  return { name, label: (isQuotable(to) && `${to}`.trim()) || label, to };
}

const objectsIn = (text: string) => documentsIn(text).map(({ value }) => value);

/** Returns a control on the only changed field, if it gives exactly the two versions and shows no Secret. */
function fieldControl({ changes, applied, edited }: Edit, file: string) {
  if (changes.length !== 1) return undefined;
  const { object, path } = changes[0]!;
  const { kind, name } = parseKey(object);
  const [before, after] = [applied, edited].map((version) => valueAt(version.get(object), path));
  const place = { id: ID, file, object: `${kind}/${name}`, path: writtenPath(path) };
  const isLong =
    place.path.length > LENGTH_MAX.path ||
    JSON.stringify([before, after]).length > LENGTH_MAX.values;
  if (kind === 'Secret' || isLong) return undefined;
  // The file must have the field for the control to sit on.
  const [written, other, setting] =
    before === undefined ? [edited, applied, before] : [applied, edited, after];
  const files = { [file]: manifestText(written.values()) };
  const [field, second] = findFields(files, { ...place, sets: 'value', values: [] });
  if (!field || second) return undefined;
  const changed = setting === undefined ? withoutField(field) : withValue(field, setting);
  if (!equalJson(objectsIn(changed), objectsIn(manifestText(other.values())))) return undefined;
  const values = [
    fieldValue('applied', before, AS_APPLIED),
    fieldValue('edited', after, AS_EDITED),
  ];
  return { control: { ...place, values }, files };
}

function fileControl(edit: Edit, file: string) {
  return {
    control: {
      id: ID,
      sets: 'file',
      file,
      label: { en: 'Version', ko: '버전' },
      values: [
        { name: 'applied', to: `applied/${file}`, label: AS_APPLIED, heading: AS_APPLIED },
        { name: 'edited', to: `edited/${file}`, label: AS_EDITED, heading: changeText(edit) },
      ],
    },
    files: {
      [`applied/${file}`]: manifestText(edit.applied.values()),
      [`edited/${file}`]: manifestText(edit.edited.values()),
    },
  };
}

/** Returns the control that switches between the versions of a file, its files, and the choice of After. */
export function versionControl(edit: Edit, file: string) {
  return { ...(fieldControl(edit, file) ?? fileControl(edit, file)), compare: { [ID]: 'edited' } };
}
