import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../../protocol/problems.ts';
import { useWorded } from '../../../../base/i18n/useWorded.ts';
import { Button } from '../../../../base/kit/Button.tsx';
import { RichText } from '../../../../base/kit/RichText.tsx';
import { reportFailure } from '../../../../base/stores/failureStore.ts';
import { showField } from '../../../../panels/editor/text/showField.ts';
import { OutcomeText } from '../../../comparison/OutcomeText.tsx';
import type { Edit } from './Edit.ts';
import type { Judgment } from './judgeEdit.ts';
import { Controls } from '../../../../base/draw/Controls.tsx';

const FATES = ['added', 'gone', 'remaining', 'untested'] as const;

const reveal = ({ object, field }: Finding): void =>
  void showField(object, field).catch(reportFailure);

/** Says whether an edit helps, and lists the problems that are new, gone or left. */
export function EditVerdict({ verdict, tone, problems, edit }: Judgment & { readonly edit: Edit }) {
  const { t } = useTranslation('compareEdit');
  const worded = useWorded();
  if (verdict === 'failed') return null;
  const rows = FATES.flatMap(
    (fate) => problems?.[fate].map((problem) => ({ fate, problem })) ?? [],
  );
  const isPartial = verdict === 'better' && tone !== 'good';
  return (
    <div className="edit-verdict" data-id="compare/verdict" data-verdict={verdict}>
      <OutcomeText tone={tone} aria-live="polite">
        {t(`verdict.${isPartial ? 'partly' : verdict}`)}
      </OutcomeText>
      {rows.length > 0 && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
        <ul aria-label={t('problemList')} tabIndex={0}>
          {rows.map(({ fate, problem }, index) => (
            <li key={index} data-fate={fate}>
              <strong>{t(`fate.${fate}`)}</strong>
              <p>
                <RichText text={worded(problem.says)} /> {fate === 'untested' && t('untested')}
                {(fate === 'added' || fate === 'remaining') && edit.edited.has(problem.object) && (
                  <Controls>
                    <Button look="link" onClick={() => reveal(problem)}>
                      {t('showLine')}
                    </Button>
                  </Controls>
                )}
              </p>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
