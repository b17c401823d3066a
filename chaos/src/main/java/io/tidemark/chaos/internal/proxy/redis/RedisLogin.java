package io.tidemark.chaos.internal.proxy.redis;

/**
 * What a connection has told Redis about itself. The texts have one character for each byte.
 *
 * @param user empty if the client has named none
 * @param password empty if the client has sent none
 */
public record RedisLogin(String user, String password, int database) {
    public static final RedisLogin NONE = new RedisLogin("", "", 0);

    @Override
    public String toString() {
        return "database " + database + (user.isEmpty() ? "" : " as " + user);
    }
}
