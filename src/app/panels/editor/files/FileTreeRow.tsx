import {
  ChevronDown,
  ChevronRight,
  FileBox,
  FilePlus,
  FileText,
  Pencil,
  Trash2,
} from 'lucide-react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { baseName } from '../../../../engine/shell/paths.ts';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { can } from '../../../base/stores/permissions.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { folderPrefix } from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { FileRow } from './fileRows.ts';

/** What the user can do with a row. Opening a folder expands or collapses it. */
export type RowAction = 'open' | 'add' | 'rename' | 'delete';

const ICONS = { add: FilePlus, rename: Pencil, delete: Trash2 };

/** Deeper folders are not indented further, so that their names still fit on a phone. */
const INDENT = { px: 16, depthMax: 6 };

interface Props extends ComponentProps<'li'> {
  readonly row: FileRow;
  readonly isExpanded: boolean;
  /** Only this row's buttons are stops of the Tab key. */
  readonly hasCursor: boolean;
  readonly onAction: (action: RowAction, path: string) => void;
}

/** A file or a folder of the file list, with its buttons. */
export function FileTreeRow({ row, isExpanded, hasCursor, onAction, ...rest }: Props) {
  const { t } = useTranslation('files');
  const { path, depth, count } = row;
  const isFolder = count > 0;
  const isActive = useEditor((s) => activeFile(s).name === path);
  const isBinary = useEditor((s) => s.binaries.has(path));
  const tabIndex = hasCursor ? 0 : -1;
  const chevron = isExpanded ? ChevronDown : ChevronRight;
  const actions = (['add', 'rename', 'delete'] as const).slice(isFolder ? 0 : 1);
  return (
    <li {...rest}>
      <Button
        look="row"
        className="flex-row"
        icon={isFolder ? chevron : isBinary ? FileBox : FileText}
        style={{ paddingLeft: 10 + Math.min(depth, INDENT.depthMax) * INDENT.px }}
        label={path}
        tabIndex={tabIndex}
        aria-expanded={isFolder ? isExpanded : undefined}
        aria-current={isActive || undefined}
        data-id={`file/${path}`}
        onClick={() => onAction('open', path)}
      >
        <span>{baseName(path)}</span>
        <small className="fine-print">
          {isFolder
            ? t('list.count', { count })
            : isBinary
              ? t('list.binary')
              : depth === 0 && folderPrefix(path)}
        </small>
      </Button>
      {can('saveWork') &&
        actions.map((action) => (
          <IconButton
            key={action}
            icon={ICONS[action]}
            label={t(`list.${action}`, { name: path })}
            tabIndex={tabIndex}
            onClick={() => onAction(action, path)}
          />
        ))}
    </li>
  );
}
