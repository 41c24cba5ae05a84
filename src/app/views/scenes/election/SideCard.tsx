import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { wrapText } from '../../../base/draw/fitText.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { At, Note, Panel, Sign, Text } from '../../../base/draw/shapes.tsx';
import type { MarkName } from '../../../base/kit/marks.ts';

interface Props {
  /** A wide one is a strip below the ring. */
  readonly rect: Rect;
  readonly title: string;
  readonly term: number;
  readonly conclusion: { text: string; mark?: MarkName; tone?: string } | undefined;
  readonly children: ReactNode;
}

/** The card with the timers or the votes. Its children begin at its left padding. */
export function SideCard({ rect: { x, y, w, h }, title, term, conclusion, children }: Props) {
  const { t } = useTranslation('election');
  const inset = w > h ? 20 : 38;
  const lines = wrapText(conclusion?.text ?? '', 24, w - 48).toReversed();
  return (
    <At at={[x, y]}>
      <Panel size={[w, h]} />
      <At at={[24, 0]}>
        <Text at={[0, inset]} size={22} tone="ink-2" max={w - 130}>
          {title}
        </Text>
        <Note at={[w - 48, inset]} align="end" size={22} tone="ink-3">
          {t('term', { term })}
        </Note>
        {children}
        {conclusion?.mark && <Sign name={conclusion.mark} at={[13, h - inset]} size={26} />}
        {lines.map((line, n) => (
          <Text
            key={line}
            at={[conclusion?.mark ? 36 : 0, h - inset - 29 * n]}
            tone={conclusion?.tone}
          >
            {line}
          </Text>
        ))}
      </At>
    </At>
  );
}
