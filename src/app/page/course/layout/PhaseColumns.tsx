import { BookOpen, FlaskConical, Rocket, SquareTerminal, Wrench } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import './phaseColumns.css';

const ICONS = {
  understand: BookOpen,
  predict: FlaskConical,
  practice: SquareTerminal,
  fix: Wrench,
  build: Rocket,
};

interface Column {
  readonly phase: keyof typeof ICONS;
  readonly subtitle: ReactNode;
  readonly state?: 'done' | 'next' | undefined;
  readonly content: ReactNode;
}

/** The phases of a chapter, as stops on a line. */
export function PhaseColumns({ columns }: { columns: readonly Column[] }) {
  const { t } = useTranslation('coursePage');
  return (
    <div className="course-phases">
      {columns.map(({ phase, subtitle, state, content }) => {
        const Icon = ICONS[phase];
        return (
          <section key={phase} data-id={`phase/${phase}`} data-state={state}>
            <h3 className="flex-row">
              <span className="course-disc centring">
                <Icon size={19} strokeWidth={1.75} aria-hidden />
              </span>
              {t(`phase.${phase}`)}
            </h3>
            <p className="course-phase-about">{subtitle}</p>
            {content}
          </section>
        );
      })}
    </div>
  );
}
