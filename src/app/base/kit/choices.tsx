import type { ComponentProps } from 'react';
import { useId } from 'react';

type Value = string | number | boolean;

interface Choice<T> {
  readonly label?: string;
  readonly values: readonly T[];
  readonly value: Value | undefined;
  readonly onChoose: (value: T) => void;
  /** Returns the text of a value, if that is not the value itself. */
  readonly textOf?: (value: T) => string;
}

interface SegmentedProps<T> extends Choice<T>, ComponentProps<'div'> {
  /** Gives each segment the `data-id` `PREFIX/value`. */
  readonly idPrefix?: string;
  readonly disabled?: boolean;
}

/** A choice among a few values, side by side. */
export function Segmented<T extends Value>(props: SegmentedProps<T>) {
  const { label, values, value, onChoose, textOf = String, idPrefix, disabled, ...rest } = props;
  const name = useId();
  return (
    <div role="radiogroup" aria-label={label} {...rest} className={`seg ${rest.className ?? ''}`}>
      {values.map((each) => (
        <label
          key={String(each)}
          className={each === value ? 'on' : ''}
          data-id={idPrefix && `${idPrefix}/${each}`}
        >
          <input
            type="radio"
            name={name}
            checked={each === value}
            disabled={disabled}
            onChange={() => onChoose(each)}
          />
          {textOf(each)}
        </label>
      ))}
    </div>
  );
}

/** A choice in a drop-down list. `onChoose` gets the value with its type, not as text. */
export function Select<T extends Value>(props: Choice<T> & ComponentProps<'select'>) {
  const { label, values, onChoose, textOf = String, ...rest } = props;
  return (
    <select
      aria-label={label}
      onChange={(e) => onChoose(values[e.target.selectedIndex]!)}
      {...rest}
    >
      {values.map((each) => (
        <option key={String(each)} value={String(each)}>
          {textOf(each)}
        </option>
      ))}
    </select>
  );
}
