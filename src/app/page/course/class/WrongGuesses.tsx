import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { countGuesses } from '../../../../course/lessons/class/countGuesses.ts';
import type { Student } from '../../../../course/lessons/class/Student.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { GuessBars } from './GuessBars.tsx';

const AT_A_TIME = 3;

/** The questions at which the most students made the same wrong guess. */
export function WrongGuesses({ students }: { students: readonly Student[] }) {
  const { t } = useTranslation('class');
  const counts = useMemo(() => countGuesses(students), [students]);
  const [shown, setShown] = useState(AT_A_TIME);
  if (counts.length === 0) return null;
  // Without a result, any of the guesses may be wrong.
  const missed = counts.filter(({ wrong, result }) => wrong > 0 || result === undefined);
  return (
    <section className="class-hardest class-guesses" aria-label={t('guesses')}>
      <div className="flex-spread">
        <h3>{t('guesses')}</h3>
        {missed.length > shown && (
          <Button look="link" onClick={() => setShown(shown + AT_A_TIME)}>
            {t('moreGuesses')}
          </Button>
        )}
      </div>
      {missed.length === 0 && <p className="dim">{t('noWrongGuess')}</p>}
      <ol className="spaced">
        {missed.slice(0, shown).map((count) => (
          <GuessBars key={count.key} count={count} namesItem />
        ))}
      </ol>
    </section>
  );
}
