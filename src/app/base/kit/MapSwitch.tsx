import { Map as MapIcon, Maximize2 } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import './mapSwitch.css';

interface Props {
  /** The panel covers map, editor and inspector. */
  readonly whole: boolean;
  readonly onChange: (whole: boolean) => void;
}

/** Gives a large panel the whole page, or shows the map above it. */
export function MapSwitch({ whole, onChange }: Props) {
  const { t } = useTranslation('frame');
  const Icon = whole ? MapIcon : Maximize2;
  const label = t(whole ? 'showMap' : 'hideMap');
  return (
    <button
      type="button"
      className="btn"
      data-id="lab/size"
      aria-label={label}
      title={label}
      onClick={() => onChange(!whole)}
    >
      <Icon size={14} aria-hidden />
      {whole && label}
    </button>
  );
}
