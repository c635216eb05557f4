// Generates certificates for TLS tests.
#pragma once

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cstdio>
#include <memory>
#include <string>

namespace otento::net::testing {

/// A P-256 key and its certificate, valid from an hour ago for a day.
class Certificate {
  public:
    /// Creates a certificate for the host `name`, signed by `issuer`. A null `issuer` creates a
    /// self-signed CA certificate.
    explicit Certificate(const std::string& name, const Certificate* issuer = nullptr)
        : key_(EVP_EC_gen("P-256"), EVP_PKEY_free), x509_(X509_new(), X509_free) {
        static long serial = 0;
        X509_set_version(x509_.get(), X509_VERSION_3);
        ASN1_INTEGER_set(X509_get_serialNumber(x509_.get()), ++serial);
        X509_gmtime_adj(X509_getm_notBefore(x509_.get()), -3'600);
        X509_gmtime_adj(X509_getm_notAfter(x509_.get()), 86'400);
        X509_set_pubkey(x509_.get(), key_.get());
        X509_NAME* subject = X509_get_subject_name(x509_.get());
        X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_UTF8,
                                   reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
        const Certificate& by = issuer == nullptr ? *this : *issuer;
        X509_set_issuer_name(x509_.get(), X509_get_subject_name(by.x509_.get()));
        add(NID_basic_constraints, issuer == nullptr ? "critical,CA:TRUE" : "CA:FALSE");
        if (issuer != nullptr) {
            add(NID_subject_alt_name, ("DNS:" + name).c_str());
        }
        X509_sign(x509_.get(), by.key_.get(), EVP_sha256());
    }

    void write(const std::string& certificate_file, const std::string& key_file) const {
        FILE* file = std::fopen(certificate_file.c_str(), "w");
        PEM_write_X509(file, x509_.get());
        std::fclose(file);
        file = std::fopen(key_file.c_str(), "w");
        PEM_write_PrivateKey(file, key_.get(), nullptr, nullptr, 0, nullptr, nullptr);
        std::fclose(file);
    }

  private:
    void add(int nid, const char* value) {
        X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, nullptr, nid, value);
        X509_add_ext(x509_.get(), extension, -1);
        X509_EXTENSION_free(extension);
    }

    std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key_;
    std::unique_ptr<X509, decltype(&X509_free)> x509_;
};

}  // namespace otento::net::testing
