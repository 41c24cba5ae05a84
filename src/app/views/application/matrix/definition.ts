import type { ReachMatrix } from '../../../../protocol/reach.ts';
import { cellAt } from './cellAt.ts';
import { captionText, partyName } from './wording.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { translateIn } from '../../../base/picture/translateIn.ts';
import type { MatrixFacts } from './RunMatrix.tsx';
import { shownAt } from '../../../base/picture/shownAt.ts';
import { ownNamespaces } from '../applicationStatus.ts';
import { likelyNamespace } from './likelyNamespace.ts';
import type { MatrixFields } from './traits.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { editableText } from '../../../../engine/kubectl/apply/editableText.ts';

function summarize({ rows, columns, cells }: ReachMatrix) {
  const passages = rows.flatMap((from, i) =>
    columns.flatMap((to, j) =>
      from.role === 'outside' && to.role === 'outside'
        ? []
        : [[`${from.name || from.role}>${to.name || to.role}`, cells[i]![j]!.passage] as const],
    ),
  );
  const dropped = passages.filter(([, passage]) => passage === 'dropped').length;
  return { ...Object.fromEntries(passages), dropped, passing: passages.length - dropped };
}

const PLACE = shownAt(
  { view: 'application', show: 'matrix' },
  { subject: 'subject', cell: 'cell' },
);

/** The connections that NetworkPolicies allow. */
export const entry: PictureEntry<MatrixFacts, MatrixFields> = {
  open: PLACE.open,
  current: ({ subject, cell }) => ({
    namespace: subject,
    cell: cell && { from: cell.from, to: cell.to },
  }),
  async read({ order, picture }) {
    const { cell } = picture;
    const open = picture.subject ? [picture.subject] : [];
    const application = (await order({ ask: 'application', open, known: 0 })).facts!;
    const namespace = picture.subject ?? likelyNamespace(ownNamespaces(application)) ?? 'default';
    const matrix = await order({ ask: 'reach', namespace });
    const cases =
      cell && cellAt(matrix, cell) ? await order({ ask: 'reachCases', namespace, ...cell }) : [];
    const policies: Record<string, string> = {};
    for (const { lines } of cases.flatMap(({ egress, ingress }) => [egress, ingress])) {
      const stored = lines && (await order({ ask: 'object', key: lines.policy }))?.object;
      if (stored) policies[lines.policy] = editableText(stored as KubeObject);
    }
    return { namespace, matrix, cases, policies };
  },
  values: ({ matrix }, { cell }) => ({
    ...summarize(matrix),
    cell: (cell && cellAt(matrix, cell)?.passage) ?? 'none',
  }),
  sentence({ namespace, matrix, cases }, { cell }) {
    const t = translateIn('reach');
    if (matrix.rows.length === 0) return t('empty', { namespace });
    const from = matrix.rows.find(({ key }) => key === cell?.from);
    const to = matrix.columns.find(({ key }) => key === cell?.to);
    if (from && to)
      return captionText(t, cases, { from: partyName(t, from), to: partyName(t, to) });
    const { dropped, passing } = summarize(matrix);
    return t('runPicture:dropped', { dropped, all: dropped + passing });
  },
  drawing: async () => (await import('./RunMatrix.tsx')).RunMatrix,
  live: async () => (await import('./Reach.tsx')).Reach,
};
