package io.tidemark.broker.security.tls;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Decrypts a private key in PKCS#8 format: by PBES2 with AES, which OpenSSL writes, or by an older scheme (RFC 8018). */
final class EncryptedKey {
    /** The number is in the file, and a node would compute for hours. OpenSSL's default is 2,048. */
    private static final int MAX_ITERATIONS = 2_000_000;

    private static final Pattern PBES2 = Pattern.compile("PBEWith(Hmac.+)AndAES_(\\d+)");
    private static final String ADVICE = "; openssl pkcs8 -topk8 -v2 aes-256-cbc converts it";

    private EncryptedKey() {}

    static PKCS8EncodedKeySpec decrypt(byte[] encoded, String password) throws GeneralSecurityException {
        EncryptedPrivateKeyInfo info;
        try {
            info = new EncryptedPrivateKeyInfo(encoded);
        } catch (IOException e) {
            throw unsupported(String.valueOf(e.getMessage()), e);
        }
        AlgorithmParameters parameters = info.getAlgParameters();
        if (parameters == null) {
            throw new GeneralSecurityException(
                    "the private key is encrypted by " + info.getAlgName() + ", which Java does not have" + ADVICE);
        }
        PBEParameterSpec derivation = parameters.getParameterSpec(PBEParameterSpec.class);
        if (derivation.getIterationCount() > MAX_ITERATIONS) {
            throw new GeneralSecurityException("the private key is encrypted with " + derivation.getIterationCount()
                    + " iterations, and the limit is " + MAX_ITERATIONS + ADVICE);
        }
        Cipher cipher = cipher(info.getAlgName(), parameters, derivation, password.toCharArray());
        try {
            return info.getKeySpec(cipher);
        } catch (InvalidKeySpecException e) {
            throw new GeneralSecurityException("the private key cannot be decrypted; is ssl.key.password right?", e);
        }
    }

    private static Cipher cipher(
            String algorithm, AlgorithmParameters parameters, PBEParameterSpec derivation, char[] password)
            throws GeneralSecurityException {
        // Only the text of the parameters tells the hash and the length of the key.
        Matcher pbes2 = PBES2.matcher(parameters.toString());
        if (!pbes2.matches()) {
            Cipher cipher = Cipher.getInstance(algorithm);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password)),
                    parameters);
            return cipher;
        }
        // The JDK's cipher for the whole scheme would refuse a password that is not ASCII.
        byte[] key = SecretKeyFactory.getInstance("PBKDF2With" + pbes2.group(1))
                .generateSecret(new PBEKeySpec(
                        password,
                        derivation.getSalt(),
                        derivation.getIterationCount(),
                        Integer.parseInt(pbes2.group(2))))
                .getEncoded();
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"), derivation.getParameterSpec());
        return cipher;
    }

    private static GeneralSecurityException unsupported(String why, Exception cause) {
        return new GeneralSecurityException(
                "the private key is damaged, or encrypted in a way that Java cannot read (" + why + ")" + ADVICE,
                cause);
    }
}
