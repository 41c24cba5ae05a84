import { useDeferredValue, useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { fieldPlace, writtenObjects } from '../../../../kubectl/apply/fieldPlace.ts';
import { plainText } from '../../../../protocol/markup.ts';
import { setUnderlines } from '../../../panels/editor/text/underlines.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { ProblemList } from './ProblemList.tsx';
import { useWorded } from '../../../base/i18n/useWorded.ts';

/** A longer text is not parsed, because this runs after every keystroke. */
const PARSED_MAX = 100_000;

/** Underlines the problems of the active file, and renders their number for the editor's footer. */
export function FileProblems() {
  const { t } = useTranslation('problems');
  const worded = useWorded();
  const problems = useProblems();
  const namespace = useContextOf(namespaceOf);
  const text = useDeferredValue(useEditor((s) => activeFile(s).text));
  const underlines = useMemo(
    () =>
      (text.length > PARSED_MAX ? [] : problems).flatMap(
        ({ object, field, value, tone, says, storage }, i) => {
          // A disk on a failed node is no mistake in the file.
          if (storage && field.length === 0) return [];
          const written = writtenObjects(text, namespace).get(object);
          const inFile = written?.doc.tree?.getIn([...written.prefix, ...field]);
          // After `kubectl set image`, the mistake is in the cluster and not in the file.
          if (value && typeof inFile === 'string' && inFile !== value) return [];
          const place = fieldPlace(text, object, field, namespace);
          return place ? { ...place, tone, n: i + 1, sentence: plainText(worded(says)) } : [];
        },
      ),
    [problems, text, namespace, worded],
  );
  useEffect(() => {
    setUnderlines(underlines);
    return () => setUnderlines([]);
  }, [underlines]);
  const own = underlines.map((u) => problems[u.n - 1]!);
  if (own.length === 0) return null;
  return (
    <ProblemList problems={own} className="unstyled problem-tally" dataId="editor/problems">
      <Mark name={own.some((p) => p.tone === 'red') ? 'error' : 'n-pressure'} />
      {t('count', { count: own.length })}
    </ProblemList>
  );
}
