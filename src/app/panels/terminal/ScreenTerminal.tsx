import '@xterm/xterm/css/xterm.css';
import { FitAddon } from '@xterm/addon-fit';
import { Terminal as Xterm } from '@xterm/xterm';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { UNICODE_WIDTHS } from '../../../clients/terminal/textWidth.ts';
import { takeEarlyKeys } from './earlyKeys.ts';
import { KEPT } from './lastLines.ts';
import { prefetchViFor } from './LateVi.tsx';
import { mayTakeFocus } from './mayTakeFocus.ts';
import { onFontArrival } from './onFontArrival.ts';
import { passAppleHangul } from './passAppleHangul.ts';
import { ScreenView } from './ScreenView.ts';
import type { TerminalSession } from './TerminalSession.ts';
import { xtermTheme } from './xtermTheme.ts';

/** Returns the type that the stylesheet chooses for the terminal's size. */
function fontOf(element: HTMLElement) {
  const { fontFamily, fontSize } = getComputedStyle(element);
  return { fontFamily, fontSize: Number.parseFloat(fontSize) };
}

/** Leaves Ctrl+V, Ctrl+C with a selection, and Tab after Escape to the browser. */
function passBrowserKeys(term: Xterm): void {
  let escaped = false;
  term.attachCustomKeyEventHandler((e) => {
    if (e.type !== 'keydown') return true;
    const leaves = escaped && e.key === 'Tab';
    escaped = e.key === 'Escape' || (escaped && e.key === 'Shift');
    const usesClipboard =
      e.ctrlKey && (e.code === 'KeyV' || (e.code === 'KeyC' && term.hasSelection()));
    return !leaves && !usesClipboard;
  });
}

/** The terminal as a grid of characters. */
export function ScreenTerminal({ session }: { session: TerminalSession }) {
  const { t } = useTranslation('terminal');
  const host = useRef<HTMLDivElement>(null);
  const label = t('input');
  useEffect(() => {
    const element = host.current!;
    const term = new Xterm({
      ...fontOf(element),
      lineHeight: 1.2,
      scrollback: KEPT.lines,
      theme: xtermTheme(),
      minimumContrastRatio: 4.5,
      allowProposedApi: true,
    });
    term.unicode.register(UNICODE_WIDTHS);
    term.unicode.activeVersion = UNICODE_WIDTHS.version;
    const fit = new FitAddon();
    term.loadAddon(fit);
    term.open(element);
    term.textarea?.setAttribute('aria-label', label);
    const resize = (): void => {
      term.options = fontOf(element);
      fit.fit();
    };
    const sizes = new ResizeObserver(resize);
    sizes.observe(element);
    // xterm.js keeps the widths that it measured in a fallback font until its font option changes.
    const stopMeasuring = onFontArrival(fontOf(element).fontFamily, () => {
      term.options.fontFamily = `${term.options.fontFamily}, monospace`;
      resize();
    });
    const themes = new MutationObserver(() => (term.options.theme = xtermTheme()));
    themes.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    passBrowserKeys(term);
    term.element?.addEventListener('copy', () => term.clearSelection());
    fit.fit();
    const view = new ScreenView(session, term);
    term.onData((data) => void view.type(data).then(() => prefetchViFor(view.line)));
    passAppleHangul(term.element!, (data) => term.input(data));
    for (const data of takeEarlyKeys()) term.input(data);
    if (mayTakeFocus() && !session.editing) term.focus();
    return () => {
      view.close();
      sizes.disconnect();
      stopMeasuring();
      themes.disconnect();
      term.dispose();
    };
  }, [session, label]);
  return <div className="screen fills" ref={host} data-id="terminal/screen" />;
}
