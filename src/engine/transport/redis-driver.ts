// Re-exports what we use of ioredis. A bundled CommonJS package loses its named exports when imported dynamically.

export {AbstractConnector, Redis} from 'ioredis';
