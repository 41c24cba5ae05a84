import { ArrowLeft } from 'lucide-react';
import { type ComponentProps, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { OPEN_MENU } from '../../base/kit/followFocus.ts';
import { useEscape } from '../../base/kit/useEscape.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { InViewBar } from '../../base/picture/InViewBar.tsx';
import { setRestingCaption } from '../../base/stores/restingCaption.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { leaveSubview } from './leaveSubview.ts';

interface PageProps {
  /** The back button shows the names of what contains the object, and then its own. */
  readonly path: readonly string[];
  readonly name: string;
  /** The caption's text while no story is told, with markup; or ''. */
  readonly caption: string;
}

/** Focuses the subview, unless the user is typing, or has opened a menu while its code loaded. */
function takeFocus(root: HTMLElement | null): void {
  const focus = (): void => root?.focus({ preventScroll: true });
  if (document.activeElement?.closest(OPEN_MENU))
    // If the menu has opened the subview, it closes now, and then nothing has the focus.
    requestAnimationFrame(() => document.activeElement === document.body && focus());
  else if (!document.activeElement?.closest('.xterm, .monaco-editor')) focus();
}

function PageParts({ path, name, caption }: PageProps) {
  const { t } = useTranslation('application');
  const presenting = useView((s) => s.presenting);
  const isInFocus = useApplication((s) => s.focus !== '');
  // Escape leaves a focus before it leaves Present, and so also what was opened in the focus.
  useEscape(leaveSubview, presenting && isInFocus ? 'presentation' : 'view');
  useEffect(() => {
    setRestingCaption(caption);
    return () => setRestingCaption('');
  }, [caption]);
  const parents = path.flatMap((part) => (part ? `${part} /` : [])).join(' ');
  return (
    <InViewBar slot="start">
      <Button
        icon={ArrowLeft}
        className="inside-crumbs"
        data-id="inside/back"
        title={t('back')}
        onClick={leaveSubview}
      >
        <span className="sr">{t('back')}</span>
        <span className="cut" title={parents}>
          {parents}
        </span>
        <b className="cut" title={name}>
          {name}
        </b>
      </Button>
    </InViewBar>
  );
}

/** The region of a subview about one object. It takes the focus, sets the caption and offers the way back. */
export function SubviewFrame(props: PageProps & ComponentProps<'section'>) {
  const { path, name, caption, children, ...section } = props;
  return (
    <section ref={takeFocus} tabIndex={-1} data-subview {...section}>
      <PageParts {...{ path, name, caption }} />
      {children}
    </section>
  );
}
