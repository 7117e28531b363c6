// The published types know noVNC's one module under its former path.

/// <reference types="novnc__novnc" />

declare module '@novnc/novnc' {
  export {default} from '@novnc/novnc/lib/rfb';
}
