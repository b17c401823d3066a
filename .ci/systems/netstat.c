// Prints the TCP sockets as "netstat -ano" of Windows does. Wine's own netstat names no process.
#include <winsock2.h>
#include <ws2tcpip.h>
#include <iphlpapi.h>
#include <stdio.h>

static DWORD table[1 << 20];

static int read_table(int family) {
    DWORD size = sizeof table;
    return GetExtendedTcpTable(table, &size, FALSE, family, TCP_TABLE_OWNER_PID_ALL, 0) == NO_ERROR;
}

static void print_address(int family, void *address, DWORD port) {
    char text[INET6_ADDRSTRLEN];
    printf(family == AF_INET ? "%s:%u    " : "[%s]:%u    ", inet_ntop(family, address, text, sizeof text), ntohs(port));
}

static void print_row(int family, void *local, DWORD local_port, void *remote, DWORD remote_port, DWORD state, DWORD process) {
    static const char *states[] = {"", "CLOSED", "LISTENING", "SYN_SENT", "SYN_RECEIVED", "ESTABLISHED", "FIN_WAIT_1", "FIN_WAIT_2",
                                   "CLOSE_WAIT", "CLOSING", "LAST_ACK", "TIME_WAIT", "DELETE_TCB"};
    printf("  TCP    ");
    print_address(family, local, local_port);
    print_address(family, remote, remote_port);
    printf("%s    %lu\n", states[state], process);
}

int main(void) {
    if (!read_table(AF_INET)) return 1;
    MIB_TCPTABLE_OWNER_PID *four = (void *) table;
    for (MIB_TCPROW_OWNER_PID *row = four->table; row < four->table + four->dwNumEntries; row++) {
        print_row(AF_INET, &row->dwLocalAddr, row->dwLocalPort, &row->dwRemoteAddr, row->dwRemotePort, row->dwState, row->dwOwningPid);
    }
    // A machine may have no IPv6.
    if (!read_table(AF_INET6)) return 0;
    MIB_TCP6TABLE_OWNER_PID *six = (void *) table;
    for (MIB_TCP6ROW_OWNER_PID *row = six->table; row < six->table + six->dwNumEntries; row++) {
        print_row(AF_INET6, row->ucLocalAddr, row->dwLocalPort, row->ucRemoteAddr, row->dwRemotePort, row->dwState, row->dwOwningPid);
    }
}
