import type { LucideIcon } from 'lucide-react';
import {
  AppWindow,
  ChevronLeft,
  ChevronRight,
  Ellipsis,
  Flashlight,
  Maximize,
  MonitorOff,
  NotebookText,
} from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CloseButton, IconButton } from '../../base/kit/Button.tsx';
import { keyName } from '../../base/kit/keyName.ts';
import { useKeyName } from '../../base/kit/useKeyName.ts';
import { KEYS } from '../../base/kit/keys.ts';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { useMedia } from '../../base/kit/useMedia.ts';
import { COMPACT } from './screens.ts';
import { offered, type Presenter } from './usePresenter.ts';

/** A button of the bar. On a small screen it is an entry of the bar's menu. */
export interface Tool {
  readonly id: string;
  readonly label: string;
  readonly icon: LucideIcon;
  readonly keys?: readonly string[];
  readonly checked?: boolean;
  readonly disabled?: boolean;
  /** The bar shows the label beside the icon. */
  readonly named?: boolean;
  readonly act: () => void;
}

const ICONS = {
  stepBack: ChevronLeft,
  step: ChevronRight,
  notesHere: NotebookText,
  notes: AppWindow,
  spot: Flashlight,
  blank: MonitorOff,
  fullScreen: Maximize,
};

const SWITCHES = ['notesHere', 'notes', 'spot', 'blank'] as const;

/** Keeps the focus off a clicked button: Space and Enter of a clicker would press it again. */
export function keepFocusOffButtons(event: MouseEvent): void {
  if (event.currentTarget.contains((event.target as Element).closest('button')))
    event.preventDefault();
}

/** Draws a tool, with its key in the tooltip. */
export function ToolButton({ id, label, icon, keys = [], checked, disabled, named, act }: Tool) {
  const key = useKeyName(keys);
  return (
    <IconButton
      icon={icon}
      label={label}
      title={key ? `${label} (${key})` : label}
      aria-pressed={checked}
      aria-disabled={disabled || undefined}
      data-id={id}
      onClick={act}
    >
      {named && label}
    </IconButton>
  );
}

interface Props {
  readonly presenter: Presenter;
  /** The first part of each button's `data-id`. */
  readonly prefix: string;
  /** The buttons that are called differently or disabled here. */
  readonly names?: Partial<
    Record<keyof typeof ICONS, Partial<Pick<Tool, 'id' | 'label' | 'disabled'>>>
  >;
  /** What is drawn between the arrows, and after them. */
  readonly between?: ReactNode;
  readonly status?: ReactNode;
  readonly tools?: readonly Tool[];
  /** The switches are in the menu on a large screen too. */
  readonly hasMenu?: boolean;
  readonly leave: Pick<Tool, 'label' | 'act'>;
  /** Buttons that stay in the bar on a small screen. */
  readonly children: ReactNode;
}

/** The presenter's keys as buttons, for a mouse or a finger. */
export function PresenterBar(props: Props) {
  const { presenter, prefix, names, between, status, tools = [], hasMenu, leave, children } = props;
  const { t } = useTranslation('presenter');
  const isCompact = useMedia(COMPACT);
  const tool = (name: keyof typeof ICONS): Tool => ({
    id: `${prefix}/${name}`,
    label: t(name),
    icon: ICONS[name],
    keys: KEYS.presenter[name],
    act: presenter.actions[name],
    ...names?.[name],
  });
  const others = [...tools, ...(document.fullscreenEnabled ? [tool('fullScreen')] : [])];
  const switches = offered(SWITCHES, presenter).map((name, index) => ({
    ...tool(name),
    checked: Boolean(presenter[name]),
    ...(isCompact ? { apart: index === 0 } : { hint: keyName(KEYS.presenter[name][0]) }),
  }));
  const all = [...others, ...switches];
  const buttons = isCompact ? [] : hasMenu ? others : all;
  return (
    <footer className="presenter-bar flex-wrap" onMouseDownCapture={keepFocusOffButtons}>
      <div className="presenter-arrows flex-row">
        <ToolButton {...tool('stepBack')} />
        {between}
        <ToolButton {...tool('step')} />
      </div>
      {status}
      <div className="presenter-tools flex-row">
        {children}
        {buttons.map((one) => (
          <ToolButton key={one.id} {...one} />
        ))}
        {buttons.length < all.length && (
          <LazyMenu
            name={t('more')}
            dataId="presenter/more"
            className="btn bare"
            entries={() => all.slice(buttons.length)}
          >
            <Ellipsis size={16} aria-hidden />
          </LazyMenu>
        )}
        <CloseButton label={leave.label} data-id={`${prefix}/leave`} onClick={leave.act} />
      </div>
    </footer>
  );
}
