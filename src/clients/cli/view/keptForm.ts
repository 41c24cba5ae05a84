import type { Stored } from '../../../worker/read/ObjectSource.ts';

/** The text in place of a Secret's values. */
export const HIDDEN = '(hidden)';

/** The rules on certificates read these values. */
const OF_CERTIFICATES = new Set(['tls.crt', 'tls.key']);

type Texts = Readonly<Record<string, string>>;

function replaced(texts: Texts, by: (key: string) => string): Texts {
  return Object.fromEntries(Object.keys(texts).map((key) => [key, by(key)]));
}

/** Returns a Secret with its keys and no values. A certificate and its key stay, but are never serialized. */
function withoutValues(secret: Stored): Stored {
  const {
    apiVersion,
    kind,
    type,
    immutable,
    metadata = {},
    data,
  } = secret as Stored & {
    readonly type?: string;
    readonly immutable?: boolean;
    readonly data?: Texts;
  };
  const annotations = metadata.annotations && replaced(metadata.annotations, () => HIDDEN);
  const kept = data && replaced(data, (key) => (OF_CERTIFICATES.has(key) ? data[key]! : ''));
  if (kept) Object.defineProperty(kept, 'toJSON', { value: () => replaced(kept, () => HIDDEN) });
  return {
    apiVersion,
    kind,
    metadata: { ...metadata, annotations },
    type,
    immutable,
    data: kept,
  } as Stored;
}

/** Returns an object as it is kept: with its kind, without the sets of its managers, and a Secret without values. */
export function keptForm(item: Stored, apiVersion: string, kind: string): Stored {
  const managers = item.metadata?.managedFields?.map(({ fieldsV1: _, ...manager }) => manager);
  const metadata = managers ? { ...item.metadata, managedFields: managers } : item.metadata;
  const object = { ...item, apiVersion, kind, metadata } as Stored;
  return kind === 'Secret' ? withoutValues(object) : object;
}
