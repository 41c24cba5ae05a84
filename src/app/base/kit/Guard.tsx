import type { ReactNode } from 'react';
import { Component } from 'react';
import type { FaultOf } from './Fault.tsx';
import { Fault } from './Fault.tsx';

interface Props {
  readonly what: Exclude<FaultOf, 'late'>;
  /** Identifies the content. When it changes, rendering is retried automatically. */
  readonly about?: string;
  readonly children: ReactNode;
}

interface State {
  readonly failed: boolean;
  readonly error: unknown;
  readonly about: string | undefined;
}

const WHOLE = { failed: false, error: undefined };

/** An error boundary: shows a fault in place of children that throw while rendering. */
export class Guard extends Component<Props, State> {
  override state: State = { ...WHOLE, about: this.props.about };

  static getDerivedStateFromError(error: unknown): Partial<State> {
    return { failed: true, error };
  }

  static getDerivedStateFromProps({ about }: Props, state: State): State | null {
    return about === state.about ? null : { ...WHOLE, about };
  }

  override render(): ReactNode {
    const { failed, error } = this.state;
    if (!failed) return this.props.children;
    return <Fault what={this.props.what} error={error} onAgain={() => this.setState(WHOLE)} />;
  }
}
