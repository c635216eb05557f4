// A WebSocket subscription to new blocks that reconnects automatically.
import { relativeUrl } from './rpc';
import type { Header } from './types';

const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 5_000;
const HEARTBEAT_MS = 8_000;

export interface Listener {
    opened(): void;
    head(header: Header): void;
    lost(): void;
}

export function listen(listener: Listener): void {
    let pause = FIRST_PAUSE_MS;

    function connect() {
        const socket = new WebSocket(relativeUrl('.').replace(/^http/, 'ws'));
        let ended = false;
        let silent = false;
        // Send a request periodically, because a dead connection can still look open after the computer has slept.
        const heartbeat = setInterval(() => {
            if (silent) end();
            else if (socket.readyState === WebSocket.OPEN)
                socket.send(JSON.stringify({ jsonrpc: '2.0', id: 2, method: 'eth_chainId' }));
            silent = true;
        }, HEARTBEAT_MS);

        function end() {
            if (ended) return;
            ended = true;
            clearInterval(heartbeat);
            socket.close();
            listener.lost();
            setTimeout(connect, pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE_MS);
        }

        socket.onopen = () =>
            socket.send(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_subscribe', params: ['newHeads'] }));
        socket.onclose = end;
        socket.onmessage = ({ data }) => {
            if (ended) return;
            silent = false;
            const message = JSON.parse(data);
            if (message.id === 1 && message.error) end();
            else if (message.id === 1) {
                pause = FIRST_PAUSE_MS;
                listener.opened();
            } else if (message.method === 'eth_subscription') listener.head(message.params.result);
        };
    }
    connect();
}
