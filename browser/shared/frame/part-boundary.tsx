// An error boundary that shows the error in place and keeps the rest of the page working.

import type {ErrorInfo, ReactNode} from 'react';
import {Component} from 'react';
import {Note} from '../kit/failure-note.tsx';
import {useTranslate} from '../words/use-words.tsx';

type PartBoundaryProps = {readonly children: ReactNode};

export class PartBoundary extends Component<PartBoundaryProps, {readonly failed: Error | null}> {
  override state: {readonly failed: Error | null} = {failed: null};

  static getDerivedStateFromError(failed: Error): {readonly failed: Error} {
    return {failed};
  }

  override componentDidCatch(failed: Error, {componentStack}: ErrorInfo): void {
    console.error('a part of the page failed', failed, componentStack);
  }

  override render(): ReactNode {
    const {failed} = this.state;
    return failed === null ? this.props.children : <Broken what={failed.message} />;
  }
}

function Broken({what}: {readonly what: string}): ReactNode {
  const t = useTranslate();
  return <Note level="critical">{t('frame.broken', {what})}</Note>;
}
