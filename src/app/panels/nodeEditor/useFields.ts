import { useState } from 'react';
import { NODE_RULES } from '../../../engine/api/nodes/nodeRules.ts';

const FIELDS = ['zone', 'label', 'taint'] as const;
export type Field = (typeof FIELDS)[number];

/** The texts that the user has typed and not yet submitted. */
export interface Fields {
  readonly texts: Readonly<Record<Field, string>>;
  /** The fields that show an error. */
  readonly wrong: readonly Field[];
  readonly type: (what: Field, text: string) => void;
  /** Returns the edits of some fields, by default of all that have a text. If any is invalid, shows the errors instead. */
  readonly check: (fields?: readonly Field[]) => { what: Field; value: string }[] | undefined;
}

/** Holds the editor's fields, so that Done and Add node can submit them too. */
export function useFields(): Fields {
  const [texts, setTexts] = useState({ zone: '', label: '', taint: '' });
  const [wrong, setWrong] = useState<readonly Field[]>([]);
  return {
    texts,
    wrong,
    type(what, text) {
      setTexts((old) => ({ ...old, [what]: text }));
      setWrong((old) => old.filter((other) => other !== what));
    },
    check(fields = FIELDS.filter((what) => texts[what].trim() !== '')) {
      const edits = fields.map((what) => ({ what, value: texts[what].trim() }));
      const invalid = edits.filter(({ what, value }) => !NODE_RULES[what](value));
      setWrong(invalid.map(({ what }) => what));
      return invalid.length === 0 ? edits : undefined;
    },
  };
}
