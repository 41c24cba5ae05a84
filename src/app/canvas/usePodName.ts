import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../protocol/rows.ts';

const WORDS = {
  namespace: '{namespace}',
  name: '{name}',
  status: '{status}',
  ready: '{ready}',
  containers: '{containers}',
  node: '{node}',
};

/** A sentence cut at the words that are filled in: every second piece is one of them. */
type Pieces = readonly string[];

function fill(pieces: Pieces, words: PodRow): string {
  return pieces.map((x, i) => (i % 2 === 0 ? x : words[x as keyof typeof WORDS])).join('');
}

function podNameIn(t: TFunction<'canvas'>): (p: PodRow) => string {
  const cut = (where: string): Pieces => t('podItem', { ...WORDS, where }).split(/[{}]/);
  const bare = cut('');
  const placed = cut(t('podOn', { node: '{node}' }));
  return (p) => fill(p.node === '' ? bare : placed, p);
}

const byLanguage = new Map<string, (p: PodRow) => string>();

/**
 * A Pod as the map's items are called: namespace, name, STATUS, how many ready, on which node. The
 * sentences are looked up once, for hundreds of names are written at a time.
 */
export function usePodName(): (p: PodRow) => string {
  const { t, i18n } = useTranslation('canvas');
  const name = byLanguage.get(i18n.language) ?? podNameIn(t);
  byLanguage.set(i18n.language, name);
  return name;
}
