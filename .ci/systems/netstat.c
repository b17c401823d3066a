// Prints the TCP sockets as "netstat -ano" of Windows does. Wine's own netstat names no process.
#include <winsock2.h>
#include <ws2tcpip.h>
#include <iphlpapi.h>
#include <stdio.h>
#include <winternl.h>

#define IOCTL_AFD_GETSOCKNAME 0x1202f

static ULONGLONG table[1 << 20];
static DWORD process_of_port[1 << 16];

// Asks each handle of each process for its port, because the table of Wine 8 has the process 0 in every row.
static int find_processes(void) {
    if (NtQuerySystemInformation(SystemHandleInformation, table, sizeof table, NULL) != 0) return 0;
    SYSTEM_HANDLE_INFORMATION *all = (void *) table;
    for (SYSTEM_HANDLE_ENTRY *entry = all->Handle; entry < all->Handle + all->Count; entry++) {
        HANDLE process = OpenProcess(PROCESS_DUP_HANDLE, FALSE, entry->OwnerPid), copy;
        if (DuplicateHandle(process, (HANDLE) (ULONG_PTR) entry->HandleValue, GetCurrentProcess(), &copy, 0, FALSE, DUPLICATE_SAME_ACCESS)) {
            IO_STATUS_BLOCK status;
            struct sockaddr_in6 address;
            if (NtDeviceIoControlFile(copy, NULL, NULL, NULL, &status, IOCTL_AFD_GETSOCKNAME, NULL, 0, &address, sizeof address) == 0) {
                process_of_port[address.sin6_port] = entry->OwnerPid;
            }
            CloseHandle(copy);
        }
        CloseHandle(process);
    }
    return 1;
}

static int read_table(int family) {
    DWORD size = sizeof table;
    return GetExtendedTcpTable(table, &size, FALSE, family, TCP_TABLE_OWNER_PID_ALL, 0) == NO_ERROR;
}

static void print_address(int family, void *address, DWORD port) {
    char text[INET6_ADDRSTRLEN];
    printf(family == AF_INET ? "%s:%u    " : "[%s]:%u    ", inet_ntop(family, address, text, sizeof text), ntohs(port));
}

static void print_row(int family, void *local, DWORD local_port, void *remote, DWORD remote_port, DWORD state) {
    static const char *states[] = {"", "CLOSED", "LISTENING", "SYN_SENT", "SYN_RECEIVED", "ESTABLISHED", "FIN_WAIT_1", "FIN_WAIT_2",
                                   "CLOSE_WAIT", "CLOSING", "LAST_ACK", "TIME_WAIT", "DELETE_TCB"};
    printf("  TCP    ");
    print_address(family, local, local_port);
    print_address(family, remote, remote_port);
    printf("%s    %lu\n", states[state], process_of_port[(WORD) local_port]);
}

int main(void) {
    if (!find_processes() || !read_table(AF_INET)) return 1;
    MIB_TCPTABLE_OWNER_PID *four = (void *) table;
    for (MIB_TCPROW_OWNER_PID *row = four->table; row < four->table + four->dwNumEntries; row++) {
        print_row(AF_INET, &row->dwLocalAddr, row->dwLocalPort, &row->dwRemoteAddr, row->dwRemotePort, row->dwState);
    }
    // A machine may have no IPv6.
    if (!read_table(AF_INET6)) return 0;
    MIB_TCP6TABLE_OWNER_PID *six = (void *) table;
    for (MIB_TCP6ROW_OWNER_PID *row = six->table; row < six->table + six->dwNumEntries; row++) {
        print_row(AF_INET6, row->ucLocalAddr, row->dwLocalPort, row->ucRemoteAddr, row->dwRemotePort, row->dwState);
    }
}
