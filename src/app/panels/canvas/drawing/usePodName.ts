import { useTranslation } from 'react-i18next';
import type { Translate } from '../../../base/kit/translate.ts';
import type { PodRow } from '../../../../protocol/rows.ts';

const WORDS = {
  namespace: '{namespace}',
  name: '{name}',
  status: '{status}',
  ready: '{ready}',
  containers: '{containers}',
  node: '{node}',
};

/** A sentence split at its placeholders; every second piece is a placeholder. */
type Pieces = readonly string[];

function fill(pieces: Pieces, words: PodRow): string {
  return pieces.map((x, i) => (i % 2 === 0 ? x : words[x as keyof typeof WORDS])).join('');
}

function podNameIn(t: Translate<'canvas'>): (p: PodRow) => string {
  const cut = (where: string): Pieces => t('podItem', { ...WORDS, where }).split(/[{}]/);
  const bare = cut('');
  const placed = cut(t('podOn', { node: '{node}' }));
  return (p) => fill(p.node === '' ? bare : placed, p);
}

const byLanguage = new Map<string, (p: PodRow) => string>();

/**
 * Returns a function that builds a Pod's accessible name: namespace, name, STATUS, ready count and
 * node. Texts are looked up once, because hundreds of names are written at a time.
 */
export function usePodName(): (p: PodRow) => string {
  const { t, i18n } = useTranslation('canvas');
  const name = byLanguage.get(i18n.language) ?? podNameIn(t);
  byLanguage.set(i18n.language, name);
  return name;
}
