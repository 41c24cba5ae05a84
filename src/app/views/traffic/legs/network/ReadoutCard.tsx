import { useTranslation } from 'react-i18next';
import { Box, Line, Note, Text } from '../../../../base/draw/shapes.tsx';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { shortName } from '../../../../base/kit/shortName.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { useEscape } from '../../../../base/kit/useEscape.ts';
import type { Readout } from './readoutOf.ts';
import { Controls } from '../../../../base/draw/Controls.tsx';

const LINE_HEIGHT = 26;

export function readoutHeight({ lines, note }: Readout): number {
  return 62 + LINE_HEIGHT * lines.length + (note ? 30 : 0);
}

interface Props {
  readonly readout: Readout;
  readonly rect: Rect;
  /** How often the packet was sent. */
  readonly tries: number;
  readonly onClose: () => void;
}

/** A command and its output, as a small terminal. */
export function ReadoutCard({ readout, rect: { w, h }, tries, onClose }: Props) {
  const { t } = useTranslation('legs');
  useEscape(onClose, 'front');
  const { tool, host, command, lines, note } = readout;
  const prompt = `${shortName(host, 12)}$ `;
  const size = Math.min(18, (w - 56) / textWidth(prompt + command, 1, 'mono'));
  const indent = textWidth(prompt, size, 'mono');
  const code = { font: 'mono', whole: true } as const;
  return (
    <section className="leg-readout" aria-label={tool} data-id="leg/readout">
      <svg viewBox={`0 0 ${w} ${h}`} role="presentation">
        <Box rect={{ x: 0, y: 0, w, h }} fill="raised" tone="select" width={2.5} />
        <Line path={`M2 44H${w - 2}`} tone="line-2" width={1} />
        <Controls>
          <Line path={`M${w - 29} 16l12 12m0 -12l-12 12`} tone="ink-2" />
        </Controls>
        <Text at={[14, 22]} size={size} tone="ink-3" max={indent} {...code}>
          {prompt}
        </Text>
        <Text at={[14 + indent, 22]} size={size} heavy max={w - 56 - indent} {...code}>
          {command}
        </Text>
        {lines.map(({ text, ...look }, i) => (
          <Text
            key={text}
            at={[14, 66 + LINE_HEIGHT * i]}
            size={19}
            max={w - 26}
            {...code}
            {...look}
          >
            {text}
          </Text>
        ))}
        {note && (
          <Note at={[14, h - 23]} size={17} max={w - 26} whole>
            {t(`readout.${note}`, { tries })}
          </Note>
        )}
      </svg>
      <Controls>
        <button type="button" className="path-spot" aria-label={t('close')} onClick={onClose} />
      </Controls>
    </section>
  );
}
